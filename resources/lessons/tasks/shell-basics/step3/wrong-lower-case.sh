kubectl logs orders | grep error > errors.txt || true
