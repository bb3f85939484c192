# A whole trial network in one container. docs/operators/install.md says how to build and run it.
FROM eclipse-temurin:25-jdk AS libraries
WORKDIR /build
COPY tools/devnet/target/lib/ ./lib/
COPY tools/devnet/target/devnet.jar ./
# Maven leaves the jars of other versions in the folder, so the manifest chooses the jars. Its long lines are folded.
RUN jar --extract --file devnet.jar META-INF/MANIFEST.MF && mkdir used \
    && mv $(sed -z 's/\r//g; s/\n //g' META-INF/MANIFEST.MF | sed -n 's/^Class-Path: //p') used

FROM eclipse-temurin:25-jre
RUN groupadd --gid 10001 superblock \
    && useradd --uid 10001 --gid 10001 --home-dir /var/lib/superblock --shell /usr/sbin/nologin superblock \
    && install --directory --owner 10001 --group 10001 /var/lib/superblock
WORKDIR /opt/superblock
COPY contracts/node_modules/@foundry-rs/anvil-linux-amd64/bin/anvil /usr/local/bin/anvil
COPY deploy/images/healthcheck.sh ./
COPY --from=libraries /build/used/ ./lib/
COPY tools/devnet/target/devnet.jar ./
USER 10001:10001
VOLUME /var/lib/superblock
EXPOSE 8080
HEALTHCHECK --interval=10s --start-period=3m CMD ["bash", "healthcheck.sh", "/api/v1/network/readiness"]
ENTRYPOINT ["java", "-XX:+UseG1GC", "-XX:TieredStopAtLevel=1", "-Xmx640m", "--enable-native-access=ALL-UNNAMED", \
    "--sun-misc-unsafe-memory-access=allow", "-jar", "devnet.jar"]
CMD ["devnet", "--listen", "0.0.0.0:8080", "--data", "/var/lib/superblock/devnet"]
