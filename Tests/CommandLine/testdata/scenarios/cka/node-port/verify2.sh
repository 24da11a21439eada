#!/bin/bash
template=$(</etc/killercoda/host)
url=$(cat /root/kiosk.url) || exit 1
[[ $url =~ ^https?:// && $url == "${template//PORT/30080}" ]]
