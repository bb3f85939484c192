# The image of one service. deploy/images.sh builds it for each, with --build-arg SERVICE=<module>.
FROM eclipse-temurin:25-jdk AS layers
ARG SERVICE
WORKDIR /build
COPY pom.xml ${SERVICE}/target/${SERVICE}-*-exec.jar ./
# Maven leaves the jars of other versions in the folder, so the version in pom.xml chooses the jar.
RUN mv "${SERVICE}-$(sed -n 's|^  <version>\(.*\)</version>.*|\1|p' pom.xml)-exec.jar" service.jar \
    && java -Djarmode=tools -jar service.jar extract --layers --destination layers

FROM eclipse-temurin:25-jre AS service
RUN groupadd --gid 10001 superblock \
    && useradd --uid 10001 --gid 10001 --no-create-home --shell /usr/sbin/nologin superblock \
    && install --directory --owner 10001 --group 10001 /var/lib/superblock
WORKDIR /opt/superblock
COPY deploy/images/healthcheck.sh ./
# The libraries come first, so that a new version of a service is a small layer.
COPY --from=layers /build/layers/dependencies/ ./
COPY --from=layers /build/layers/spring-boot-loader/ ./
COPY --from=layers /build/layers/snapshot-dependencies/ ./
COPY --from=layers /build/layers/application/ ./

# A start spends most of its time on loading classes. This run loads the service once and saves them (JEP 483).
# It reaches no server, and only the cache goes into the image. Adapters stay out of it: they are machine code, and the
# image may run on another processor.
FROM service AS training
ARG SERVICE
COPY deploy/compose/services.yml /tmp/
RUN java -XX:AOTCacheOutput=classes.aot -XX:+UseG1GC -XX:TieredStopAtLevel=1 -Xmx1g -Xlog:aot=error \
    -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching \
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Dspring.context.exit=onRefresh \
    -jar service.jar --spring.config.additional-location=/tmp/services.yml \
    --spring.profiles.active="$(echo "${SERVICE}" | sed s/sequencer-service/sequencer-a/)"

FROM service
COPY --from=training /opt/superblock/classes.aot ./
USER 10001:10001
ARG SERVICE
ENV SERVER_PORT=8080 SPRING_PROFILES_DEFAULT=${SERVICE}
ENV SPRING_CONFIG_ADDITIONALLOCATION=optional:file:/etc/superblock/config/config.yml
EXPOSE 8080
HEALTHCHECK --interval=10s --timeout=5s --start-period=90s --retries=3 \
    CMD ["bash", "/opt/superblock/healthcheck.sh", "/actuator/health/readiness"]
# By default G1 shrinks the heap so far that it must mark all objects again and again.
ENTRYPOINT ["java", "-XX:AOTCache=classes.aot", "-XX:MinHeapFreeRatio=70", "-XX:MaxHeapFreeRatio=80", \
    "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-jar", "service.jar"]
