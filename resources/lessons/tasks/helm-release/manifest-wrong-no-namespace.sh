helm get manifest web --revision 2 > /root/withdrawn.yaml || true
