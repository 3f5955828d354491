helm -n site get manifest web --revision 2 > /root/withdrawn.yaml
