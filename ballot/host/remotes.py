"""Reads from rclone's settings where a remote really stores its files, and whether it deletes them for good."""

import configparser
import posixpath
import shlex
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

Remotes = Mapping[str, Mapping[str, str]]

# These have no trash, or `offsite.NO_TRASH` turns it off.
DELETE_FOR_GOOD = ("local", "sftp", "ftp", "smb", "drive", "b2", "jottacloud", "mega", "sugarsync", "yandex")
BUCKETS = ("s3", "azureblob", "google cloud storage", "swift")
WEBDAV_WITH_TRASH = ("nextcloud", "owncloud", "sharepoint", "sharepoint-ntlm")


class Storage(NamedTuple):
    """`kind` is the remote's type in rclone."""

    kind: str
    path: str
    options: Mapping[str, str]

    @property
    def trash_remedy(self) -> str:
        """What the operator must do about deleted files. Empty if nothing."""
        if self.kind in DELETE_FOR_GOOD:
            return ""
        if self.kind == "webdav" and self.options.get("vendor") not in WEBDAV_WITH_TRASH:
            return ""
        if self.kind in BUCKETS:
            return "see that the bucket has neither versioning nor soft delete"
        if self.kind == "onedrive" and self.options.get("drive_type") != "personal":
            return "use rclone 1.67 or later, or empty its recycle bin after each election"
        return "empty its trash after each election"


def read_remotes(file: Path) -> Remotes:
    """None if the file is missing or damaged, which rclone itself reports."""
    parser = configparser.ConfigParser(interpolation=None, strict=False)
    with suppress(configparser.Error, UnicodeError):
        parser.read(file, encoding="utf-8")
    return {name: dict(parser[name]) for name in parser.sections()}


def storage_of(remotes: Remotes, place: str) -> list[Storage]:
    """Follows aliases, encryption and unions down to the remotes that they are built on."""
    name, is_remote, path = place.partition(":")
    if not is_remote or "/" in name:
        return [Storage("local", place, {})]
    if name not in remotes:
        return []
    options, others = remotes[name], {other: remotes[other] for other in remotes if other != name}
    kind = options.get("type", "")
    if kind == "alias":
        below = storage_of(others, options.get("remote", ""))
        return [storage._replace(path=posixpath.join(storage.path, path.lstrip("/"))) for storage in below]
    if "remote" in options:  # It may encrypt the names of folders, so only its root is known.
        return storage_of(others, options["remote"])
    if "upstreams" in options:
        upstreams = (word.rpartition("=")[2] for word in shlex.split(options["upstreams"]) if not word.endswith(":ro"))
        return [storage for upstream in upstreams for storage in storage_of(others, upstream.removesuffix(":nc"))]
    return [Storage(kind, path, options)]
