kubectl delete namespace search
