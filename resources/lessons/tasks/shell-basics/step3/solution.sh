# From left to right: print the log, keep the ERROR lines, save them.
kubectl logs orders | grep ERROR > errors.txt
