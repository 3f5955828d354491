helm -n site get manifest web > /root/withdrawn.yaml
