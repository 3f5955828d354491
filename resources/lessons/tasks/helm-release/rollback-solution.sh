# Each revision is a Secret in the release's namespace, with its chart, values and manifests.
helm -n site get manifest web --revision 2 > /root/withdrawn.yaml
# Adds revision 3 as a copy of revision 1.
helm -n site rollback web 1
