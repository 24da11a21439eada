#!/bin/bash
mkdir -p /opt/backup
