kubectl get cj stocktake -o jsonpath='{.spec.schedule}' | grep -qxE '30 0?2 \* \* \*'
