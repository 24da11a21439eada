kubectl set image deployment/frontend nginx=nginx:1.27-typo
