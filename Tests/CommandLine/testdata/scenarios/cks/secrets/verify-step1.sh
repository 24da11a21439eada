#!/bin/bash
expected=$(kubectl -n payroll get secret database -o jsonpath='{.data.password}' | base64 --decode)
[[ -n $expected && "$(tr -d '[:space:]' < /opt/answers/password)" == "$expected" ]]
