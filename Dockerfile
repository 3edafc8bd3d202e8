# Both images, for people with Docker or Podman. `make image` and `make push` build smaller ones without either.
#
#   docker build --target node --tag registry.example.com/team/redisreplicaset-node:0.5.0-SNAPSHOT .
#   docker build --target operator --tag registry.example.com/team/redisreplicaset-operator:0.5.0-SNAPSHOT .
ARG MAVEN_IMAGE=docker.io/library/maven:3.10-eclipse-temurin-25
ARG JRE_IMAGE=docker.io/library/eclipse-temurin:25-jre

FROM ${MAVEN_IMAGE} AS compile
WORKDIR /src
COPY pom.xml ./
COPY .mvn .mvn
COPY config/launcher config/launcher
COPY datanode datanode
COPY operator operator
RUN mvn -B -ntp -q package cyclonedx:makeBom -Dmaven.test.skip -Drrs.unchecked

# An AOT cache works only with the JVM that made it, so it is trained on the image that it ships in.
FROM ${JRE_IMAGE} AS training
RUN apt-get update && apt-get install -y --no-install-recommends python3 openssl
COPY LICENSE /src/LICENSE
COPY config/image /src/config/image
COPY config/bench/resp.py /src/config/bench/resp.py

FROM training AS node-files
COPY --from=compile /src/datanode/target/dist/lib /opt/rrs/lib
COPY --from=compile /src/datanode/target/bom.json /src/bom.json
RUN /src/config/image/notices /opt/rrs/lib/rrs-node.jar /opt/rrs /src/bom.json
RUN /src/config/image/natives /opt/rrs/lib/native /opt/rrs/lib/*.jar \
    && /src/config/image/aot "$JAVA_HOME" /opt/rrs/lib rrs-node /src/config/image/training/rrs-node

FROM training AS operator-files
COPY --from=compile /src/operator/target/dist/lib /opt/rrs/lib
COPY --from=compile /src/operator/target/bom.json /src/bom.json
RUN /src/config/image/notices /opt/rrs/lib/rrs.jar /opt/rrs /src/bom.json
RUN /src/config/image/aot "$JAVA_HOME" /opt/rrs/lib rrs /src/config/image/training/operator

FROM ${JRE_IMAGE} AS node
LABEL org.opencontainers.image.title="RedisReplicaSet data node" org.opencontainers.image.licenses="Apache-2.0"
COPY --from=node-files /opt/rrs /opt/rrs
USER 10001:10001
ENTRYPOINT ["java", "@/opt/rrs/lib/jvm.options", "-XX:AOTCache=/opt/rrs/lib/rrs-node.aot", "-Djava.library.path=/opt/rrs/lib/native", "-jar", "/opt/rrs/lib/rrs-node.jar"]

FROM ${JRE_IMAGE} AS operator
LABEL org.opencontainers.image.title="RedisReplicaSet operator" org.opencontainers.image.licenses="Apache-2.0"
COPY --from=operator-files /opt/rrs /opt/rrs
USER 10001:10001
ENTRYPOINT ["java", "@/opt/rrs/lib/jvm.options", "-XX:AOTCache=/opt/rrs/lib/rrs.aot", "-Djava.library.path=/opt/rrs/lib/native", "-jar", "/opt/rrs/lib/rrs.jar"]
