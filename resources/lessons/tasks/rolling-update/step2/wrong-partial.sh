kubectl set image deployment/web nginx=nginx:1.27
kubectl set env deployment/web NEW_CHECKOUT-
