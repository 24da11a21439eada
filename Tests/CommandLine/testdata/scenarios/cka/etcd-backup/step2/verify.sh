#!/bin/bash
test -s /var/lib/etcd-drill/member/snap/db && test -d /var/lib/etcd-drill/member/wal
