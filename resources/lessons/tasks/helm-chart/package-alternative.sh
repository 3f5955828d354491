helm package greeter --version 1.0.0
