security: { token-lifetime: 500ms }
