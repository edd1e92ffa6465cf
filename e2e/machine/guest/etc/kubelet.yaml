apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: systemd
enableServer: false
makeIPTablesUtilChains: false
imageGCHighThresholdPercent: 100
resolvConf: ""
clusterDNS: [127.0.0.1]
