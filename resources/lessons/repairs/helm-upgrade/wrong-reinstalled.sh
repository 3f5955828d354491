set -e
helm -n shop get values storefront --revision 1 -o yaml > /root/values.yaml
helm -n shop uninstall storefront --wait
helm -n shop install storefront orrery/nginx --version 1.1.0 -f /root/values.yaml
