helm -n site rollback web 1
helm -n site get manifest web > /root/withdrawn.yaml
