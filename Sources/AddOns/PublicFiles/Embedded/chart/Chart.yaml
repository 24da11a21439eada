apiVersion: v2
name: %NAME%
description: Runs %NAME%
type: application
version: %VERSION%
appVersion: "%APP_VERSION%"
