# One recipe for all three services: docker build --build-arg SERVICE=orders .
FROM node:24-alpine
ARG SERVICE
WORKDIR /app/service
COPY lib /app/lib
COPY $SERVICE .
USER 1000
EXPOSE 8080
CMD ["node", "server.js"]
