#!/bin/sh
# Runs one of the README's first commands in a fresh clone. `test` makes the clone that the other two use.
set -eu
cd "$(git rev-parse --show-toplevel)"
clone=$PWD/target/clone
unset CARGO_TARGET_DIR DISPLAY WAYLAND_DISPLAY SEALROAD_LONG
case ${1:-} in
test)
    rm -rf "$clone"
    git clone --quiet --no-hardlinks . "$clone"
    cd "$clone"
    exec cargo xtask test
    ;;
terminal)
    cd "$clone"
    exec cargo xtask start
    ;;
window)
    python3 src-tauri/tools/xtask/scripts/window.py "$clone" target/screenshots/start.png
    echo "$(wc -c <target/screenshots/start.png) bytes of screenshot"
    ;;
*)
    echo "usage: clone.sh test|terminal|window" >&2
    exit 2
    ;;
esac
