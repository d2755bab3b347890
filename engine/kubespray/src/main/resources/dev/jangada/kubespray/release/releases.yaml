# The releases of Kubespray, newest first. Written by engine/kubespray/releases/generate.
- release: 2.32.0
  commit: ''
  date: '2026-08-21'
  ansible: 11.13.0
  ansibleCore: 2.18.0-2.19.0
  python: 3.11-3.13
  kubernetes: 1.36.4
  kubernetesVersions: [1.36.0-1.36.4, 1.35.0-1.35.8, 1.34.0-1.34.11]
  etcd: {'1.36': 3.6.14, '1.35': 3.6.14, '1.34': 3.5.33}
- release: 2.31.0
  commit: 1c9add48975060f45396b34d8e022c30d7f80dab
  date: '2026-04-24'
  ansible: 11.13.0
  ansibleCore: 2.18.0-2.19.0
  python: 3.11-3.13
  kubernetes: 1.35.4
  kubernetesVersions: [1.35.0-1.35.4, 1.34.0-1.34.7, 1.33.0-1.33.11]
  etcd: {'1.35': 3.6.10, '1.34': 3.5.29, '1.33': 3.5.29}
- release: 2.30.0
  commit: f4ccdb5e72395eaf9f3444056ebd1a6625ddb89a
  date: '2026-01-29'
  ansible: 10.7.0
  ansibleCore: 2.17.3-2.18.0
  python: 3.10-3.12
  kubernetes: 1.34.3
  kubernetesVersions: [1.34.0-1.34.3, 1.33.0-1.33.7, 1.32.0-1.32.11]
  etcd: {'1.34': 3.5.26, '1.33': 3.5.26, '1.32': 3.5.26}
- release: 2.29.1
  commit: 0c6a29553f90c55cba5e0e359470321dc7cf7d29
  date: '2025-12-11'
  ansible: 10.7.0
  ansibleCore: 2.17.3-2.18.0
  python: 3.10-3.12
  kubernetes: 1.33.7
  kubernetesVersions: [1.33.0-1.33.7, 1.32.0-1.32.10, 1.31.0-1.31.14]
  etcd: {'1.33': 3.5.25, '1.32': 3.5.25, '1.31': 3.5.25}
- release: 2.29.0
  commit: 9991412b4597d6eaf37f86e5f20f9f903a731c08
  date: '2025-10-14'
  ansible: 10.7.0
  ansibleCore: 2.17.3-2.18.0
  python: 3.10-3.12
  kubernetes: 1.33.5
  kubernetesVersions: [1.33.0-1.33.5, 1.32.0-1.32.9, 1.31.0-1.31.13]
  etcd: {'1.33': 3.5.23, '1.32': 3.5.23, '1.31': 3.5.23}
- release: 2.28.1
  commit: a20891ab67136f8c92ccad3fad9ad11fc71363d0
  date: '2025-08-26'
  ansible: 9.13.0
  ansibleCore: 2.16.4-2.17.0
  python: 3.10-3.12
  kubernetes: 1.32.8
  kubernetesVersions: [1.32.0-1.32.8, 1.31.0-1.31.12, 1.30.0-1.30.14]
  etcd: {'1.32': 3.5.22, '1.31': 3.5.22, '1.30': 3.5.22}
- release: 2.28.0
  commit: 63cdf87915421dda5955281f38401fd1b55b230b
  date: '2025-05-20'
  ansible: 9.13.0
  ansibleCore: 2.16.4-2.17.0
  python: 3.10-3.12
  kubernetes: 1.32.5
  kubernetesVersions: [1.32.0-1.32.5, 1.31.0-1.31.9, 1.30.0-1.30.13]
  etcd: {'1.32': 3.5.16, '1.31': 3.5.16, '1.30': 3.5.16}
- release: 2.27.1
  commit: 45140b558266014296ddc6075b0518662a4d4cbe
  date: '2025-06-27'
  ansible: 9.13.0
  ansibleCore: 2.16.4-2.17.0
  python: 3.10-3.12
  kubernetes: 1.31.9
  kubernetesVersions: [1.31.0-1.31.9, 1.30.0-1.30.13, 1.29.0-1.29.15]
  etcd: {'1.31': 3.5.21, '1.30': 3.5.21, '1.29': 3.5.21}
- release: 2.27.0
  commit: 9ec9b3a202ab15f7577cfd755df9b11881edde83
  date: '2025-01-02'
  ansible: 9.13.0
  ansibleCore: 2.16.4-2.17.0
  python: 3.10-3.12
  kubernetes: 1.31.4
  kubernetesVersions: [1.31.0-1.31.4, 1.30.0-1.30.8, 1.29.0-1.29.12]
  etcd: {'1.31': 3.5.16, '1.30': 3.5.16, '1.29': 3.5.16}
- release: 2.26.1
  commit: 2555c340866ed0fe240f7ddb71fabb86b09f0b54
  date: '2026-04-08'
  ansible: 9.8.0
  ansibleCore: 2.16.4-2.17.0
  python: 3.10-3.12
  kubernetes: 1.30.6
  kubernetesVersions: [1.30.0-1.30.6, 1.29.0-1.29.10, 1.28.0-1.28.15]
  etcd: {'1.30': 3.5.16, '1.29': 3.5.16, '1.28': 3.5.16}
- release: 2.26.0
  commit: f9ebd45c749647c0e8fdd55ea58d0fb0b6612d08
  date: '2024-09-05'
  ansible: 9.8.0
  ansibleCore: 2.16.4-2.17.0
  python: 3.10-3.12
  kubernetes: 1.30.4
  kubernetesVersions: [1.30.0-1.30.4, 1.29.0-1.29.7, 1.28.0-1.28.12]
  etcd: {'1.30': 3.5.12, '1.29': 3.5.12, '1.28': 3.5.12}
- release: 2.25.1
  commit: f4dd4056daef907dc9fa47989fed92b98737a496
  date: '2024-10-25'
  ansible: 9.5.1
  ansibleCore: 2.16.4-2.17.0
  python: 3.10-3.12
  kubernetes: 1.29.10
  kubernetesVersions: [1.29.0-1.29.10, 1.28.0-1.28.15, 1.27.0-1.27.16]
  etcd: {'1.29': 3.5.16, '1.28': 3.5.16, '1.27': 3.5.16}
- release: 2.25.0
  commit: 7e0a40725067f7818bb0cd4acaf27a6620af6e3f
  date: '2024-05-21'
  ansible: 9.5.1
  ansibleCore: 2.16.4-2.17.0
  python: 3.10-3.12
  kubernetes: 1.29.5
  kubernetesVersions: [1.29.0-1.29.5, 1.28.0-1.28.10, 1.27.0-1.27.14]
  etcd: {'1.29': 3.5.12, '1.28': 3.5.12, '1.27': 3.5.12}
- release: 2.24.3
  commit: 0b64ab15b54b7e4c8fd36114a7162b923b636817
  date: '2024-09-18'
  ansible: 8.5.0
  ansibleCore: 2.15.5-2.17.0
  python: 3.9-3.11
  kubernetes: 1.28.14
  kubernetesVersions: [1.28.0-1.28.14, 1.27.0-1.27.16, 1.26.0-1.26.15]
  etcd: {'1.28': 3.5.16, '1.27': 3.5.16, '1.26': 3.5.16}
- release: 2.24.2
  commit: 1601b0db5781809f81824719d10348eee800c8a4
  date: '2024-07-11'
  ansible: 8.5.0
  ansibleCore: 2.15.5-2.17.0
  python: 3.9-3.11
  kubernetes: 1.28.10
  kubernetesVersions: [1.28.0-1.28.10, 1.27.0-1.27.14, 1.26.0-1.26.15]
  etcd: {'1.28': 3.5.10, '1.27': 3.5.10, '1.26': 3.5.10}
- release: 2.24.1
  commit: 2cb8c8544fc5aeff7e1bc0865e65837dd6e8eaca
  date: '2024-02-26'
  ansible: 8.5.0
  ansibleCore: 2.15.5-2.17.0
  python: 3.9-3.11
  kubernetes: 1.28.6
  kubernetesVersions: [1.28.0-1.28.6, 1.27.0-1.27.10, 1.26.0-1.26.13]
  etcd: {'1.28': 3.5.10, '1.27': 3.5.10, '1.26': 3.5.10}
- release: 2.24.0
  commit: 64447e745e53d3f486356d03ecb195729a302ea1
  date: '2024-01-19'
  ansible: 8.5.0
  ansibleCore: 2.15.5-2.17.0
  python: 3.9-3.11
  kubernetes: 1.28.6
  kubernetesVersions: [1.28.0-1.28.6, 1.27.0-1.27.10, 1.26.0-1.26.13]
  etcd: {'1.28': 3.5.10, '1.27': 3.5.10, '1.26': 3.5.10}
- release: 2.23.3
  commit: 3f6567bba01fffa53f256a85c0fa52f57dc88840
  date: '2024-02-05'
  ansible: 7.6.0
  ansibleCore: 2.14.0-2.15.0
  python: 3.9-3.11
  kubernetes: 1.27.10
  kubernetesVersions: [1.27.0-1.27.10, 1.26.0-1.26.13, 1.25.0-1.25.16]
  etcd: {'1.27': 3.5.10, '1.26': 3.5.10, '1.25': 3.5.9}
- release: 2.23.2
  commit: ca271b8a650b16d64d960c1b10c93e7faba7f8b2
  date: '2024-01-16'
  ansible: 7.6.0
  ansibleCore: 2.14.0-2.15.0
  python: 3.9-3.11
  kubernetes: 1.27.9
  kubernetesVersions: [1.27.0-1.27.9, 1.26.0-1.26.12, 1.25.0-1.25.16]
  etcd: {'1.27': 3.5.10, '1.26': 3.5.10, '1.25': 3.5.9}
- release: 2.23.1
  commit: 10679ebb5ded86187cdb6792c485e2fda25ff3e2
  date: '2023-10-30'
  ansible: 7.6.0
  ansibleCore: 2.14.0-2.15.0
  python: 3.9-3.11
  kubernetes: 1.27.7
  kubernetesVersions: [1.27.0-1.27.7, 1.26.0-1.26.10, 1.25.0-1.25.15]
  etcd: {'1.27': 3.5.9, '1.26': 3.5.9, '1.25': 3.5.9}
- release: 2.23.0
  commit: c33e4d7bb76cadb52707b2714bb199885563f2a9
  date: '2023-09-07'
  ansible: 7.6.0
  ansibleCore: 2.14.0-2.15.0
  python: 3.9-3.11
  kubernetes: 1.27.5
  kubernetesVersions: [1.27.0-1.27.5, 1.26.0-1.26.8, 1.25.0-1.25.13]
  etcd: {'1.27': 3.5.7, '1.26': 3.5.6, '1.25': 3.5.6}
