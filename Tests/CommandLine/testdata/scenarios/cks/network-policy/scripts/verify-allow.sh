#!/bin/bash
function reaches {
  timeout 10 kubectl -n bank exec "$1" -- nc -z -w 2 ledger 80 > /dev/null 2>&1
}

reaches teller || { echo "The teller cannot reach the ledger."; exit 1; }
reaches visitor && { echo "The visitor can reach the ledger."; exit 1; }
exit 0
