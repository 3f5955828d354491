kubectl exec web -- touch visited
