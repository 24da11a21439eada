apiVersion: v2
name: c
version: 0.1.0
appVersion: "1"
