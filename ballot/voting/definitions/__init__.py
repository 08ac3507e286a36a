"""What an election is about: its questions, and the definition that its opening fixes."""
