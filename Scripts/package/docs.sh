#!/usr/bin/env bash
# docs.sh FOLDER: copies the manual into FOLDER. A page of the manual may link only to what is copied here;
# Tests/Manual checks that.
set -euo pipefail
folder=${1:?usage: docs.sh FOLDER}
mkdir -p "$folder"
folder=$(realpath "$folder")
cd "$(dirname "$0")/../.."
cp -R --no-preserve=mode README.md README.zh.md CONTRIBUTING.md LICENSE docs "$folder"
