# The superblock command line. The chart's Job and `helm test` run it. deploy/images.sh builds this image.
FROM eclipse-temurin:25-jre
RUN groupadd --gid 10001 superblock \
    && useradd --uid 10001 --gid 10001 --no-create-home --shell /usr/sbin/nologin superblock
COPY tools/cli/target/superblock.jar /opt/superblock/
USER 10001:10001
WORKDIR /tmp
ENTRYPOINT ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--sun-misc-unsafe-memory-access=allow", \
    "-jar", "/opt/superblock/superblock.jar"]
