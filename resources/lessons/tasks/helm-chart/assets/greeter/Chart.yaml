apiVersion: v2
name: greeter
description: Serves one line of text
version: 0.1.0
