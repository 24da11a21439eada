#!/bin/bash
echo -n "Setting up"
until test -e /var/run/scenario/done; do echo -n .; sleep 2; done
echo " done"
