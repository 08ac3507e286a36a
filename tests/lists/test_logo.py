"""A logo is reduced to its pixels, and a file that is none gets a refusal that says why."""

import os
from io import BytesIO

import pytest
from PIL import Image
from PIL.PngImagePlugin import PngInfo

from ballot.lists.logo import LogoError, small_logo
from ballot.voting.election.branding import MAX_LOGO_BYTES


def saved(picture, kind="PNG", **options) -> bytes:
    file = BytesIO()
    picture.save(file, kind, **options)
    return file.getvalue()


@pytest.mark.parametrize(
    ("mode", "kind"), [("RGB", "JPEG"), ("CMYK", "JPEG"), ("RGB", "WEBP"), ("P", "PNG"), ("1", "PNG")]
)
def test_a_large_picture_is_scaled_down_in_proportion(mode, kind):
    logo = Image.open(BytesIO(small_logo(saved(Image.new(mode, (2000, 1000)), kind))))
    assert (logo.format, logo.size) == ("PNG", (320, 160))


def test_a_large_logo_is_cropped_and_turned_without_a_copy_of_it_all(monkeypatch):
    page, exif = Image.new("RGBA", (4000, 4500)), Image.Exif()
    page.paste("navy", (900, 700, 1900, 3700))
    exif[0x0112] = 6  # The camera was held upright.
    file, converted, convert = saved(page, exif=exif, compress_level=1), [], Image.Image.convert
    monkeypatch.setattr(Image.Image, "convert", lambda self, *how: converted.append(self.size) or convert(self, *how))
    logo = Image.open(BytesIO(small_logo(file)))
    assert (logo.size, logo.getcolors()) == ((480, 160), [(480 * 160, (0, 0, 128, 255))])
    assert max(width * height for width, height in converted) < 2_000_000


def test_nothing_but_the_pixels_is_kept():
    notes = PngInfo()
    notes.add_text("Comment", "<script>alert(1)</script>")
    assert b"script" not in small_logo(saved(Image.new("RGB", (9, 9)), pnginfo=notes) + b"<script></script>")


def test_even_noise_fits_into_the_log():
    noise = Image.frombytes("RGBA", (480, 160), os.urandom(4 * 480 * 160))
    assert len(small_logo(saved(noise))) <= MAX_LOGO_BYTES


@pytest.mark.parametrize(
    ("file", "words"),
    [
        (b'<?xml version="1.0"?><svg onload="alert(1)"/>', "SVG"),
        (b"%PDF-1.7", "PNG, JPEG or WebP"),
        (saved(Image.linear_gradient("L"))[:100], "damaged"),
        (saved(Image.new("1", (7000, 7000))), "megapixels"),
        (saved(Image.new("RGBA", (9, 9))), "transparent"),
    ],
    ids=["svg", "pdf", "cut off", "huge", "invisible"],
)
def test_a_bad_file_is_refused(file, words):
    with pytest.raises(LogoError, match=words):
        small_logo(file)
