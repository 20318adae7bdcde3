# shellcheck shell=bash
# Functions shared by the scripts that fill the cache, which source this file.

refuse() {
  printf "%s: %s\nTry 'bin/%s --help'.\n" "${0##*/}" "$1" "${0##*/}" >&2
  exit 2
}

# org.eeoutbox.lab looks in the same place. The XDG specification has a relative path ignored.
cache_directory() {
  [[ ${XDG_CACHE_HOME:-} == /* ]] && echo "$XDG_CACHE_HOME/ee-outbox" || echo "$HOME/.cache/ee-outbox"
}

# install_package TITLE DIRECTORY PACKAGE PROGRAM [ARGUMENT...]
# Installs a conda-forge package into the cache unless it is there, and prints its directory.
# The installation is complete once its PROGRAM has run successfully.
install_package() {
  local title=$1 directory=$2 package=$3 program=$4 prefix installer
  shift 4
  prefix=$(cache_directory)/$directory

  if [[ ! -f $prefix/installed || ! -x $prefix/bin/$program ]]; then
    installer=$(command -v micromamba || command -v mamba || command -v conda) ||
      refuse "none of micromamba, mamba and conda is on the PATH; install one of them"
    echo "Installing $title ..." >&2
    # An interrupted installation has files but no marker.
    rm -rf "$prefix"
    mkdir -p "${prefix%/*}"
    "$installer" create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge "$package" >&2
    "$prefix/bin/$program" "$@" >&2
    touch "$prefix/installed"
  fi
  echo "$prefix"
}
