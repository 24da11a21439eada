#!/bin/bash
values=$(kubectl -n cafe get configmap menu -o jsonpath='{.data.DRINK} {.data.CURRENCY}')
if [ "$values" != "espresso EUR" ]; then
  echo "Expected 'espresso EUR', found '$values'"
  exit 1
fi
