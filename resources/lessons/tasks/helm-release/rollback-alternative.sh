helm -n site get manifest web | tee /root/withdrawn.yaml
helm -n site rollback web --wait
