package com.example.shop;

import jakarta.persistence.LockModeType;
import java.util.Optional;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;

interface WalletRepository extends JpaRepository<Wallet, String> {

  @Lock(LockModeType.PESSIMISTIC_WRITE)
  Optional<Wallet> findLockedByCustomer(String customer);
}
