#!/bin/bash
# release-image.sh RELEASE JAR...: gives the running cluster the image localhost/zookeeper-RELEASE:test, with these jars.
. "$(dirname "$0")/common.sh"
name=zookeeper-$1
shift
# Only this cluster gets it. The others would import it at each start.
work=$(mktemp -d "$KUBE_WORK/release.XXXXXX")
trap 'rm -rf "$work"' EXIT
cp -a "$KUBE_WORK/rootfs" "$work/rootfs"
rm "$work"/rootfs/opt/zookeeper/lib/*
cp -L "$@" "$work/rootfs/opt/zookeeper/lib/"
cat >"$work/rootfs/opt/zookeeper/log4j.properties" <<'END'
log4j.rootLogger=INFO, out
log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.layout=org.apache.log4j.PatternLayout
log4j.appender.out.layout.ConversionPattern=%d %p %c{1} - %m%n
END
KUBE_WORK=$work pack_image "$work/rootfs" "$name" \
  '{"User":"1001","Env":["PATH=/opt/java/bin:/usr/bin:/bin"],"Entrypoint":["/opt/zookeeper/start-server.sh"]}'
"$HERE/in.sh" ctr -n k8s.io images import "$work/images/$name.tar"
