#!/usr/bin/env bash
# Prints the address of the Debian mirror that this machine's apt uses.
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
echo "${mirror:?apt knows no mirror of Debian; run apt-get update}"
