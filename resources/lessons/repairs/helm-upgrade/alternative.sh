set -e
helm -n shop get values storefront --revision 1 -o yaml > /root/values.yaml
helm -n shop rollback storefront
helm -n shop upgrade storefront orrery/nginx --version 1.1.0 --reset-values -f /root/values.yaml
