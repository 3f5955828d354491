set -e
helm package greeter
mv greeter-0.1.0.tgz greeter-1.0.0.tgz
