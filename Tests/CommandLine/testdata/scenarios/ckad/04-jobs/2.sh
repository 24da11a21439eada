kubectl wait --for=condition=complete job/stocktake-now --timeout=40s && kubectl logs job/stocktake-now | grep -qw counted
