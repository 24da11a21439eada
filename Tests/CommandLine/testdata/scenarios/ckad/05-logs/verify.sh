#!/bin/bash
awk '/^sale [0-9]+$/ { n++ } END { if (!n) { print "no sales in the file"; exit 1 } }' /root/sales.log
