#!/bin/sh
# Usage: provide.sh VENV PROGRAMS PACKAGE...
#
# Succeeds if one of the PROGRAMS is installed. Otherwise it downloads Debian's PACKAGEs and their missing dependencies,
# and unpacks them into VENV, whose debian/bin/ then has the first program. This needs no root and changes nothing
# outside VENV. apt checks the signatures as usual.
set -eu
venv=$(mkdir -p "$1" && cd "$1" && pwd)
programs=$2
shift 2
for program in $programs; do
    if PATH="$PATH:$venv/debian/bin" command -v "$program" >/dev/null; then exit 0; fi
done
command -v apt-get >/dev/null || exit 1

program=${programs%% *}
echo "Unpacking Debian's $program into $venv"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' INT TERM
mkdir -p "$work/lists/partial" "$work/archives/partial"
chmod 755 "$work"
# The hooks look after the system's own lists, which stay as they are.
cat >"$work/apt.conf" <<END
Dir::State::Lists "$work/lists";
Dir::Cache "$work";
Dir::Cache::Archives "$work/archives";
Debug::NoLocking "true";
Acquire::Languages "none";
Acquire::Retries "3";
#clear APT::Update::Pre-Invoke;
#clear APT::Update::Post-Invoke;
#clear APT::Update::Post-Invoke-Success;
END
apt-get -qq -c "$work/apt.conf" update || true # One broken source need not stop us.
apt-get -qq -c "$work/apt.conf" install --download-only --no-install-recommends --reinstall "$@" >/dev/null

root=$venv/debian/$program
rm -rf "$root"
mkdir -p "$root" "$venv/debian/bin"
for package in "$work"/archives/*.deb; do
    # The C library must be the one that belongs to the system's loader.
    case $package in */libc6_*) ;; *) dpkg-deb --extract "$package" "$root" ;; esac
done
# Debian starts Chromium with a script that names absolute paths.
executable=usr/lib/chromium/$program
[ -x "$root/$executable" ] || executable=usr/bin/$program
test -x "$root/$executable"
# shellcheck disable=SC2016 # The launcher expands $root.
libraries=$(cd "$root" && find . -name 'lib*.so*' -exec dirname {} + | sort -u | sed 's|^\.|$root|' | paste -sd :)
echo '<fontconfig><dir>/usr/share/fonts</dir><dir prefix="relative">usr/share/fonts</dir>
<cachedir prefix="relative">font-cache</cachedir><include ignore_missing="yes">/etc/fonts/conf.d</include>
<include ignore_missing="yes" prefix="relative">usr/share/fontconfig/conf.avail/60-latin.conf</include></fontconfig>' >"$root/fonts.conf"
launcher=$venv/debian/bin/$program
cat >"$launcher" <<END
#!/bin/sh
root=\$(dirname "\$0")/../$program
LD_LIBRARY_PATH="$libraries" FONTCONFIG_FILE="\$root/fonts.conf" exec "\$root/$executable" "\$@"
END
chmod 755 "$launcher"
"$launcher" --version >/dev/null || { rm "$launcher"; exit 1; }
